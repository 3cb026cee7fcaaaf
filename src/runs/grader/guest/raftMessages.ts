import type { Fields, LibraryTools } from './contract.ts';

const SENDER_FIELDS = ['candidateId', 'leaderId', 'candidate', 'leader', 'sender', 'from'];

/**
 * Creates the prototype of requests or replies, which explains a read of a missing field. Messages may have any fields, so
 * only one that neither the API nor the code defines is a typo.
 */
export function createMessagePrototype(
  noun: 'request' | 'reply',
  { shapes, definedFields, refuse, warn }: LibraryTools,
): object {
  function explainMissing(field: string, message: object) {
    const isDocumented = shapes[noun]!.includes(field);
    // A reply always has its documented fields, so this one belongs to the other kind of reply.
    const isMixedUp = isDocumented && noun === 'reply';
    if (definedFields.includes(field) && !isMixedUp) return;
    const missing = `There is no ${noun}.${field}`;
    const alternatives = `. This ${noun} has ${Object.keys(message).join(', ')}.`;
    if (isMixedUp) warn(missing + alternatives);
    else if (isDocumented)
      warn(`${missing}, because your code doesn’t send it yet. Add it where you create the request.`);
    else if (noun === 'request' && SENDER_FIELDS.includes(field))
      refuse(
        `${missing}, because your code doesn’t send it. The sender’s name is the handler’s second parameter: (request, from).`,
      );
    else refuse(missing + alternatives);
  }

  return new Proxy<Fields>(
    {},
    {
      get(target, key, message) {
        const isReadByEngine = typeof key === 'symbol' || key === 'then' || key === 'toJSON' || key in target;
        if (!isReadByEngine) explainMissing(key, message);
        return target[key];
      },
    },
  );
}
