'use client';
import { yamlLanguage } from '@codemirror/lang-yaml';
import CodeMirror, { type BasicSetupOptions, Decoration, EditorView } from '@uiw/react-codemirror';

const theme = EditorView.theme({
  '&': { border: '1px solid var(--line2)', borderRadius: '6px', background: 'var(--surface)', overflow: 'clip' },
  '&:has([aria-invalid=true])': { borderColor: 'var(--bad)' },
  '&.cm-focused': { outline: 'none', borderColor: 'var(--acc)', boxShadow: '0 0 0 1px var(--acc)' },
  '.cm-scroller': { font: '400 12px/20px var(--mono)' },
  '.cm-content': { minHeight: '92px', padding: '6px 4px', color: 'var(--ink)', caretColor: 'var(--ink)' },
  '.cm-gutters': { background: 'var(--bg)', color: 'var(--ink3)', borderColor: 'var(--line)' },
  '.cm-placeholder': { color: 'var(--ink3)' },
  '.cm-line.wrong': { background: 'var(--bad-bg)' },
});

const basicSetup: BasicSetupOptions = {
  // Disable CodeMirror's history, because Ctrl+Z undoes changes to the whole plan (see `useEditorKeys`).
  ...{ history: false, historyKeymap: false },
  // Disable features that have untranslated labels or are unreadable in the dark theme.
  ...{ searchKeymap: false, lintKeymap: false, foldGutter: false, foldKeymap: false, autocompletion: false },
  ...{ syntaxHighlighting: false, drawSelection: false, highlightActiveLine: false, highlightActiveLineGutter: false },
  // Disable features that require `drawSelection`.
  ...{ allowMultipleSelections: false, rectangularSelection: false, crosshairCursor: false },
  // Don't alter the text while the user types.
  ...{ closeBrackets: false, closeBracketsKeymap: false, indentOnInput: false },
};

const wrongLine = Decoration.line({ class: 'wrong' });

type CodeEditorProps = {
  language: 'YAML' | 'TOML';
  value: string;
  placeholder: string;
  readOnly: boolean;
  /** 1-based numbers of the lines to mark as invalid. */
  wrongLines: number[];
  /** HTML attributes for the element with the `textbox` role. */
  attributes: Record<string, string>;
  onChange: (value: string) => void;
};

/** A text field with line numbers. Tab indents; Escape and then Tab leaves the field. */
export function CodeEditor({ language, wrongLines, attributes, ...field }: CodeEditorProps) {
  const extensions = [
    language === 'YAML' ? yamlLanguage : [],
    EditorView.contentAttributes.of(attributes),
    EditorView.decorations.compute(['doc'], ({ doc }) => {
      const present = wrongLines.filter((line) => line >= 1 && line <= doc.lines);
      return Decoration.set(
        present.map((line) => wrongLine.range(doc.line(line).from)),
        true,
      );
    }),
  ];
  return <CodeMirror {...field} theme={theme} basicSetup={basicSetup} extensions={extensions} />;
}
