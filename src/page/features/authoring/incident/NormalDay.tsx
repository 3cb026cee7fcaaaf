import { useEffect, useEffectEvent, useState } from 'react';
import { formatDuration } from '#common/format/duration.ts';
import { keepUnitsAttached } from '#common/format/units.ts';
import { withParameter } from '#engine/simulation/scenarios/compare.ts';
import type { NumberParameter } from '#engine/simulation/scenarios/parameters.ts';
import { checkChange } from '#engine/simulation/scenarios/scriptValidation.ts';
import { applyTerms } from '#engine/simulation/scenarios/terms.ts';
import type { Run } from '#runs/forks/gestures.ts';
import { runInSlices } from '../../../ui/runInSlices.ts';
import { SpanInput } from '../../details/Actions/SpanInput.tsx';
import { parseValue } from '../../details/Actions/typedField.ts';
import { useSessionStore } from '../../session/useSession.ts';
import { NameFields } from '../NameFields.tsx';
import { checkHealth, type Health } from './health.ts';
import styles from './Incident.module.css';
import { setStartParameter } from './setStartParameter.ts';
import { listSettings, toSettingField } from './settingFields.ts';

const SLICE_MS = 5;

/** The numbers with which the run starts, and the names of its parts. */
export function NormalDay({ run }: { readonly run: Run }) {
  const session = useSessionStore();
  const { main, others } = listSettings(run);
  const renderSetting = (parameter: NumberParameter) => (
    <Setting key={parameter.name} run={run} parameter={parameter} />
  );
  return (
    <>
      {main.map(renderSetting)}
      <HealthLine run={run} />
      <details>
        <summary>Your names for its parts</summary>
        <NameFields scenario={run.scenario} onChange={(names) => session.getState().write({ names })} />
      </details>
      <details>
        <summary>More numbers</summary>
        {others.map(renderSetting)}
      </details>
    </>
  );
}

function Setting({ run: { world, scenario }, parameter }: { readonly run: Run; readonly parameter: NumberParameter }) {
  const session = useSessionStore();
  const { name, label, sentence, words } = parameter;
  const value = Number(scenario.parameters[name]);
  const field = toSettingField(world, parameter);
  function commit(text: string): string | undefined {
    const typed = parseValue(field, text);
    if (!typed.ok) return typed.problem.sentence;
    const checked = checkChange(world, withParameter(scenario, name, typed.value!));
    if (!checked.ok) return `${label}: ${checked.problem.sentence}.`;
    if (typed.value !== value) setStartParameter(session, name, typed.value!);
  }
  return (
    <div className={styles.setting} title={sentence}>
      <SpanInput
        name={name}
        field={{ ...field, value, prefix: label, unit: words?.[value] ?? field.unit }}
        onCommit={commit}
      />
    </div>
  );
}

function describeHealth(health: Health | undefined): string {
  if (health === undefined) return 'Trying these numbers …';
  const time = formatDuration(health.atMicros);
  if (health.kind !== 'unhealthy')
    return health.kind === 'healthy'
      ? `Healthy: nothing goes wrong in ${time}.`
      : `No work gets done in ${time}. Check the load.`;
  const harm = health.outcome.describe!(health.amount);
  return `This day is already unhealthy after ${time}. ${harm}. If your system copes, check our network delays and capacities under “More numbers”.`;
}

function HealthLine({ run }: { readonly run: Run }) {
  const [health, setHealth] = useState<Health>();
  const check = useEffectEvent(() => runInSlices(checkHealth(run), SLICE_MS, setHealth));
  // biome-ignore lint/correctness/useExhaustiveDependencies: actions and names don't change a normal day.
  useEffect(() => {
    setHealth(undefined);
    return check();
  }, [run.playground, run.scenario.seed]);
  return (
    <p className={styles.health} data-health={health?.kind} aria-live="polite">
      {keepUnitsAttached(applyTerms(run.world, describeHealth(health)))}
    </p>
  );
}
