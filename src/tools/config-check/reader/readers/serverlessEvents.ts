import type { ParsedFile } from '../parseFile.ts';
import { get, getItems, getPairs, getText, type Tree } from '../tree.ts';
import type { Place } from '../types.ts';
import { listFunctions } from './serverlessIncludes.ts';
import { MAX_TRIGGERS } from './templateQueues.ts';

/* Serverless Framework's `sqs` events that a slip of the indentation has emptied or moved. */

type Mistake = 'empty' | 'outsideList';

export type MisplacedEvent = Place & { readonly functionName: string; readonly mistake: Mistake };

/** Unlike `get`, this finds a key without a value. */
const findSqs = (tree: Tree | undefined): Tree | undefined => getPairs(tree).find(([key]) => key === 'sqs')?.[1];

const isEmpty = (sqs: Tree): boolean => !getText(sqs) && getPairs(sqs).length === 0;

/** Whether an item of a function's events creates an SQS trigger. */
export function isSqsEvent(event: Tree): boolean {
  const sqs = findSqs(event);
  return sqs !== undefined && !isEmpty(sqs);
}

export function findMisplacedEvents(root: Tree, service: ParsedFile, files: readonly ParsedFile[]): MisplacedEvent[] {
  // A tree has only the lines of values, and a nested value begins below its key.
  function locateKey({ file, line }: Tree): Place {
    const { name, text } = files.find((other) => other.name === file) ?? service;
    const index = text.split('\n', line).findLastIndex((content) => /^[^#]*\bsqs["']?\s*:/.test(content));
    return { file: name, line: index + 1 || line };
  }

  function* findInFunction(functionName: string, definition: Tree): Generator<MisplacedEvent> {
    const events = get(definition, 'events');
    const items = getItems(events).slice(0, MAX_TRIGGERS);
    for (const event of items) {
      const sqs = findSqs(event);
      if (sqs !== undefined && isEmpty(sqs)) yield { functionName, ...locateKey(sqs), mistake: 'empty' };
    }
    // Without its dash, beside `events`, or in an `events` that stands among the functions.
    for (const owner of [events, definition, ...getItems(definition).slice(0, MAX_TRIGGERS)]) {
      const sqs = findSqs(owner);
      if (sqs !== undefined) yield { functionName, ...locateKey(sqs), mistake: 'outsideList' };
    }
  }

  const misplaced: MisplacedEvent[] = [];
  for (const [name, definition] of listFunctions(root))
    for (const event of findInFunction(name, definition)) if (misplaced.push(event) >= MAX_TRIGGERS) return misplaced;
  return misplaced;
}
