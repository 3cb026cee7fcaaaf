import { type ReactNode, useState } from 'react';
import type { Json } from '#engine/simulation/kernel/types.ts';
import { getSideScenario } from '#engine/simulation/scenarios/compare.ts';
import { getOfferedParameters, hasService } from '#engine/simulation/scenarios/services.ts';
import type { ParameterDescription, Scenario, World } from '#engine/simulation/scenarios/types.ts';
import { Button, ChevronDownIcon, ChevronRightIcon, NumberField, Panel, RestartIcon } from '../../../ui/index.ts';
import { LimitedInput } from '../../../ui/LimitedField.tsx';
import { isShallowEqual, useSession, useSessionStore } from '../../session/useSession.ts';
import { findNormalDay } from '../../session/usualParameters.ts';
import styles from './Controls.module.css';
import { ParameterControl } from './ParameterControl.tsx';
import { searchSettings } from './searchSettings.ts';
import { VendorKeys } from './VendorKeys.tsx';

/** The "What if?" panel: the world's parameters, with those relevant to the scenario at the top. */
export function Controls() {
  const session = useSessionStore();
  const world = useSession((state) => state.world);
  const opened = useSession((state) => state.opened);
  const usual = useSession(findNormalDay) ?? opened.parameters;
  const values = useSession((state) => state.frame.view.parameters, isShallowEqual);
  const initialValues = useSession(({ scenario, side }) => getSideScenario(scenario, side).parameters, isShallowEqual);
  const isPlayground = useSession((state) => state.isPlayground);
  const seed = useSession((state) => state.scenario.seed);
  const [query, setQuery] = useState('');
  const parameters = getApplicableParameters(world, opened);
  const used = parameters.filter(({ name }) => world.isParameterUsed?.(name, values) ?? true);
  const featuredNames = getFeaturedParameters(used, opened);
  const changedParameters = parameters.filter(({ name }) => differs(values[name], usual[name]));

  const renderControl = (parameter: ParameterDescription) => (
    <ParameterControl
      key={parameter.name}
      parameter={parameter}
      subtitle={!hasService(opened) && <VendorKeys world={world.id} setting={parameter.name} values={values} />}
      value={values[parameter.name] ?? parameter.default}
      changed={differs(values[parameter.name], usual[parameter.name])}
      isChangedMidRun={differs(values[parameter.name], initialValues[parameter.name])}
      isPlayground={isPlayground}
      onCommit={(value) => session.getState().setParameter(parameter.name, value)}
    />
  );
  const isSearching = query.trim() !== '';
  const listed = isSearching
    ? searchSettings(world.id, parameters, query)
    : parameters.filter(({ name }) => featuredNames.has(name));

  return (
    <Panel
      question="What if?"
      actions={
        changedParameters.length > 0 && (
          <Button
            kind="plain"
            size="small"
            icon={<RestartIcon />}
            title="Opens the original scenario again"
            onClick={() => session.getState().open(opened)}
          >
            Undo all changes
          </Button>
        )
      }
    >
      <LimitedInput
        type="search"
        className={styles.search}
        aria-label="Find a setting"
        placeholder="Find a setting"
        autoComplete="off"
        spellCheck={false}
        maxLength={200}
        value={query}
        onChange={(event) => setQuery(event.target.value)}
      />
      {listed.length === 0 && (
        <p role="status" className={styles.about}>
          No setting here has this name or key.
        </p>
      )}
      <div className={styles.list}>{listed.map(renderControl)}</div>
      <div className={styles.groups} hidden={isSearching}>
        {getGroups(world).map((group) => {
          const rest = used.filter((parameter) => parameter.group === group && !featuredNames.has(parameter.name));
          return (
            rest.length > 0 && (
              <Group
                key={group}
                title={group}
                changed={rest.filter((candidate) => changedParameters.includes(candidate)).length}
                controls={() => rest.map(renderControl)}
              />
            )
          );
        })}
        <Group
          title="Chance"
          changed={seed === opened.seed ? 0 : 1}
          controls={() => (
            <div className={styles.seed}>
              <NumberField
                label="Seed"
                value={seed}
                min={0}
                max={4_294_967_295}
                onCommit={(next) => session.getState().setSeed(next)}
              />
              <Button size="small" onClick={() => session.getState().setSeed((seed + 1) % 4_294_967_296)}>
                Another seed
              </Button>
              <p className={styles.about}>
                The seed decides when jobs arrive and which attempts fail. The same seed always gives the same run.
              </p>
            </div>
          )}
        />
      </div>
    </Panel>
  );
}

/** A collapsible group, which renders its controls only while open. */
function Group({
  title,
  changed,
  controls,
}: {
  readonly title: string;
  readonly changed: number;
  readonly controls: () => ReactNode;
}) {
  const [open, setOpen] = useState(false);
  return (
    <section className={styles.group}>
      <h3 className={styles.groupHead}>
        <button type="button" className={styles.fold} aria-expanded={open} onClick={() => setOpen(!open)}>
          {open ? <ChevronDownIcon /> : <ChevronRightIcon />}
          {title}
          {changed > 0 && <span className={styles.count}>{`${changed} changed`}</span>}
        </button>
      </h3>
      {open && <div className={styles.list}>{controls()}</div>}
    </section>
  );
}

/** Parameters for imported logs apply only to scenarios that start from one. */
const getApplicableParameters = (world: World, scenario: Scenario): World['parameters'] =>
  getOfferedParameters(world, scenario).filter(({ ofRecord }) => !ofRecord || scenario.start !== undefined);

/** Groups in the order in which they first appear. */
function getGroups(world: World): readonly string[] {
  return [...new Set(world.parameters.map(({ group }) => group))];
}

/**
 * The parameters to feature: the first two, those that the scenario overrides, and those that its script sets.
 * Overrides of background parameters, such as sizes and arrivals, don't count. A cloud service has so few that all are featured.
 */
function getFeaturedParameters(parameters: World['parameters'], scenario: Scenario): ReadonlySet<string> {
  if (hasService(scenario)) return new Set(parameters.map(({ name }) => name));
  const names = new Set<string>(parameters.slice(0, 2).map(({ name }) => name));
  for (const parameter of parameters) {
    const isBackground = BACKGROUND_PARAMETERS.has(parameter.name);
    if (!isBackground && differs(scenario.parameters[parameter.name], parameter.default)) names.add(parameter.name);
  }
  for (const entry of scenario.script) if (entry.do === 'set') names.add(String(entry.parameter));
  return new Set([...names].slice(0, MAX_FEATURED));
}

const MAX_FEATURED = 8;
const BACKGROUND_PARAMETERS: ReadonlySet<string> = new Set([
  'itemCount',
  'arrivals',
  'burstSize',
  'failAfterMs',
  'linkMs',
  'linkJitterMs',
  'storeLinkMs',
  'diskSyncMs',
  'longPollMs',
  'lateDeleteAccepted',
  'returnTo',
]);

function differs(a: Json | undefined, b: Json | undefined): boolean {
  return a !== b && JSON.stringify(a) !== JSON.stringify(b);
}
