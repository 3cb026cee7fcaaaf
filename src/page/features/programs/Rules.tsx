import { keepUnitsAttached } from '#common/format/units.ts';
import { type Level, listEarlierLevels, type Program, type ProtocolRule } from '#worlds/common/programs/program.ts';
import { renderInlineCode } from '../../ui/inlineCode.tsx';
import styles from './Rules.module.css';

export function RuleList({ rules }: { readonly rules: readonly ProtocolRule[] }) {
  return (
    <ol className={styles.rules} aria-label="Rules">
      {rules.map(({ name, text, section }) => (
        <li key={name}>
          <b>{name}.</b> {renderInlineCode(keepUnitsAttached(text))} <cite>({section})</cite>
        </li>
      ))}
    </ol>
  );
}

export function PaperNote({ program: { paper } }: { readonly program: Program }) {
  if (paper === undefined) return null;
  return (
    <p className={styles.paper}>
      The sections refer to{' '}
      <a href={paper.url} target="_blank" rel="noreferrer">
        {paper.name}
      </a>
      , but you don’t need to read it.
    </p>
  );
}

type RulesSoFarProps = { readonly program: Program; readonly level: Level; readonly hidesOwn?: boolean };

/** The rules that apply in a level, grouped by the level that states them, latest first. */
export function RulesSoFar({ program, level, hidesOwn }: RulesSoFarProps) {
  const earlier = listEarlierLevels(program, level);
  const reached = hidesOwn ? earlier : [...earlier, level];
  const latestByName = new Map(reached.flatMap(({ rules = [] }) => rules).map((rule) => [rule.name, rule]));
  return (
    <>
      <PaperNote program={program} />
      {reached.toReversed().map(({ id, title, rules = [] }) => {
        const valid = rules.filter((rule) => latestByName.get(rule.name) === rule);
        const isCurrent = id === level.id;
        if (valid.length === 0) return null;
        return (
          <div key={id} className={styles.group} aria-current={isCurrent}>
            <h3>{isCurrent ? `${title} (this level)` : title}</h3>
            <RuleList rules={valid} />
          </div>
        );
      })}
    </>
  );
}
