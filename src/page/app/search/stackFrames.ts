/* The field has no line breaks, so a frame is recognised by its form. The bounds keep each pattern linear. */
const STACK_FRAMES: readonly RegExp[] = [
  // Java, .NET and Node.js: `at Shop.Orders.Save(Order order) in Orders.cs:line 7`
  /\bat (?:async |new )?[\w$/]{1,100}\.[^\s(]{1,300} ?\([^()]{0,500}\)(?: in .{1,300}?:line \d+| ~?\[[^\]]{1,100}\])?/g,
  // .NET
  /--- End of [a-z ]{1,80}---/g,
  // Python
  /\bFile "[^"]{1,300}", line \d+(?:, in \S+)?|\bTraceback \(most recent call last\)/g,
];

/** A line break or a tab in a JSON log, which would become the first letter of the next word. */
const ESCAPED_WHITESPACE = /\\[nrt]/g;

/** Leaves a stack trace's messages. The names of classes and files would outweigh them, and match by chance. */
export function removeStackFrames(query: string): { readonly text: string; readonly isStackTrace: boolean } {
  const unescaped = query.replace(ESCAPED_WHITESPACE, ' ');
  const text = STACK_FRAMES.reduce((rest, frame) => rest.replace(frame, ' '), unescaped);
  return { text, isStackTrace: text !== unescaped };
}
