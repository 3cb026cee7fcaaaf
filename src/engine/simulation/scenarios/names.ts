import { memoize } from '#common/utils/memoize.ts';
import { capitalize, withArticle } from '#common/utils/text.ts';
import { getGroupName } from '../kernel/addresses.ts';
import { applyTerms, mapOutsideNames } from './terms.ts';
import type { ProcessDescription, World } from './types.ts';

type HasProcesses = Pick<World, 'terms'> & {
  readonly processes: readonly Pick<ProcessDescription, 'kind' | 'label' | 'countParameter'>[];
};

/** Our word, for a text that is reworded later. */
export const getJobNoun = ({ jobNoun = 'job' }: Pick<World, 'jobNoun'>): string => jobNoun;

/** What the page calls a job in this run: "payment", "payments". */
export const getJobName = (world: Pick<World, 'jobNoun' | 'terms'>, form: 'one' | 'many' = 'one'): string =>
  applyTerms(world, `${getJobNoun(world)}${form === 'many' ? 's' : ''}`);

/** Matches a possible address or role: `worker-2`, `broker`, `busy-worker`, `holder-of:3`. */
const TOKEN = /[A-Za-z][a-z]*(?:-[a-z]+)*(?:-[0-9]+|:[0-9]+)?/g;

/**
 * Replaces the addresses and roles in a text with display names: "worker-1 is down already" → "worker 1 is down
 * already", "broker" → "the queue". JSON and links keep the raw addresses.
 */
export function withDisplayNames(world: HasProcesses, text: string): string {
  const toName = (token: string) => {
    const first = token.charAt(0);
    const name = getDisplayName(world, first.toLowerCase() + token.slice(1));
    if (name === undefined) return token;
    return first === first.toLowerCase() ? name : capitalize(name);
  };
  const named = mapOutsideNames(world, text, (part) => part.replace(TOKEN, toName));
  return applyTerms(world, named);
}

/** Like `withDisplayNames`, but capitalised: "Worker 1", "The queue". */
export function withDisplayNamesCapitalised(world: HasProcesses, text: string): string {
  return capitalize(withDisplayNames(world, text));
}

/** Names an address in our own words: "worker 1", "the queue". It's cached, because the event log asks at every entry. */
export const createNamer = (processes: HasProcesses['processes']): ((address: string) => string) =>
  memoize((address) => withDisplayNames({ processes }, address));

function getDisplayName({ processes }: HasProcesses, token: string): string | undefined {
  if (token.startsWith('holder-of:')) return `the holder of job ${token.slice('holder-of:'.length)}`;
  // Most tokens are plain words, and those can only name a single process.
  const isPlainWord = !token.includes('-');
  for (const { kind, label, countParameter } of processes) {
    const isSingle = countParameter === undefined;
    if (isSingle && token === kind) return `the ${label}`;
    if (isSingle || isPlainWord) continue;
    if (token.startsWith(`${kind}-`) && /^[0-9]+$/.test(token.slice(kind.length + 1)))
      return `${label} ${token.slice(kind.length + 1)}`;
    if (token === getGroupName(kind)) return `the other ${label}s`;
    if (token.endsWith(`-${kind}`)) {
      const qualifier = token.slice(0, -kind.length - 1).replaceAll('-', ' ');
      if (qualifier === 'any') return `any ${label}`;
      return withArticle(`${qualifier} ${label}`);
    }
  }
  return undefined;
}
