import type { RuleCall } from '../../../../common/exercises/ruleCall.ts';
import type { SaveDecision } from '../../../model/protocol/rules.ts';
import type { Counter } from './versions.ts';

export type SaveCall = RuleCall<{ readonly row: Counter }, SaveDecision>;

/** Why an update that matched its row left a wrong count. */
export function describeUpdate({ question: { row }, answer: { set, where = {} } }: SaveCall): string | undefined {
  const changesVersion = 'version' in set && set.version !== row.version;
  if (!('likes' in set)) return 'Your rule doesn’t set likes.';
  if (set.likes !== row.likes + 1) return `Your rule set likes to ${set.likes}, which isn’t one more than it read.`;
  if ('likes' in where) return undefined;
  if (!('version' in where))
    return changesVersion
      ? 'Your rule writes a new version, but doesn’t check the old one.'
      : 'Your rule’s condition checks neither the likes nor the version.';
  if (where.version !== row.version) return `Your rule had read version ${row.version}, but checked for another.`;
  return changesVersion ? 'Your rule reuses version numbers.' : 'Your rule checks the version, but doesn’t change it.';
}
