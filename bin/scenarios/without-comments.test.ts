import { expect, test } from 'vitest';
import { withoutComments } from './without-comments';

test.each([
  ['a.ts', '/** One. */\na();\n/**\n * Two.\n */\n  // Three.\nb();\n', 'a();\nb();\n'],
  ['a.sh', '# One.\n#\nf() { # NAME\n  # Two.\n  g\n}\n', 'f() {\n  g\n}\n'],
  ['lab/lab', '#!/bin/bash\n# One.\nf\n', '#!/bin/bash\nf\n'],
  ['a/golden/b.txt', '######## b\n+   # One.\n<<include a.sh sha256:0a>>\n', '######## b\n<<include a.sh>>\n'],
])('removes the comments of %s', (file, text, code) => {
  expect(withoutComments(file, text)).toBe(code);
});

test.each([
  ['a.ts', "glob('a/**', 'http://b');\n/* first */ a();\nb(); /* last */\n  #field = 1;\n"],
  ['a.sh', "echo 'a # b' $#\ncase $1 in\n  /* | a) ;;\nesac\n"],
  ['a.go', '//go:build linux\n'],
  ['a.c', '#include <a.h>\n'],
  ['a.md', '# Heading\n'],
])('preserves code that resembles a comment in %s', (file, text) => {
  expect(withoutComments(file, text)).toBe(text);
});
