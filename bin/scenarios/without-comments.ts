const slashComment = /^[ \t]*(?:\/\/(?: .*)?|\/\*\*?\s(?:(?!\*\/)[\s\S])*\*\/)\n/gm;
const hashComment = /^[ \t]*#(?: .*)?\n|(?<=^\w+\(\) [{(]) +# .*/gm;
/** In golden files, a comment can be part of a diff, and a script's checksum covers its comments. */
const goldenComment = /^[-+]\d* +#(?: .*)?\n| sha256:\w+(?=>>)/gm;

/**
 * Removes whole-line comments and those after the head of a shell function. Other trailing comments stay, because only a
 * parser can tell them from strings.
 */
export function withoutComments(file: string, text: string): string {
  if (/\.(tsx?|go|c|h)$/.test(file)) return text.replace(slashComment, '');
  if (/\/golden\/.*\.txt$/.test(file)) return text.replace(goldenComment, '').replace(hashComment, '');
  return /\.(sh|py|ya?ml)$/.test(file) || text.startsWith('#!') ? text.replace(hashComment, '') : text;
}
