import { getSideScenario } from '#engine/simulation/scenarios/compare.ts';
import { sortedJson } from '#engine/simulation/scenarios/json.ts';
import { getOfferedParameters } from '#engine/simulation/scenarios/services.ts';
import type { ParameterDescription, Scenario, SideName, World } from '#engine/simulation/scenarios/types.ts';
import { getLoadedPreset, getPairedScenarios } from '../../../state/catalogues.ts';
import { useFollowing } from '../../../state/liveSession.ts';
import { MenuButton, type MenuItem } from '../../../ui/index.ts';
import { useOpenVariant } from '../../session/openVariant.ts';
import { useSession, useSessionStore } from '../../session/useSession.ts';
import { useSideLabels } from './openBet.ts';

type SideMenuProps = { readonly side: SideName; readonly className?: string | undefined };

/** The menu on a side's tab: it changes what that side compares, or ends the comparison. */
export function SideMenu({ side, className }: SideMenuProps) {
  const session = useSessionStore();
  const openVariant = useOpenVariant();
  const scenario = useSession((state) => state.scenario);
  const world = useSession((state) => state.world);
  const { isFollowing } = useFollowing();
  const labels = useSideLabels();
  const sideConfig = scenario.compare?.[side];
  // The presenter decides what is compared.
  if (sideConfig === undefined || isFollowing) return null;
  const choice = getDifferingChoice(world, scenario);
  const choiceItems = (choice?.choices ?? []).map(
    ({ value, label, sentence }): MenuItem => ({
      id: value,
      label,
      sentence,
      checked: sideConfig.parameters?.[choice!.name] === value,
      onSelect() {
        const { changeSide, selectSide } = session.getState();
        changeSide(side, { ...sideConfig, label, parameters: { [choice!.name]: value } });
        selectSide(side);
      },
    }),
  );
  const continueItem = {
    id: 'alone',
    label: 'Continue with this side only',
    onSelect() {
      const { scenario, viewMicros, playing, play } = session.getState();
      openVariant(toStandaloneScenario(scenario, side), { viewMicros });
      if (playing) play();
    },
  };
  return (
    <MenuButton
      kind="plain"
      size="small"
      className={className}
      label={`Options for “${labels[side]}”`}
      hideLabel
      icon={<span aria-hidden="true">▾</span>}
      items={choiceItems.length === 0 ? [continueItem] : [...choiceItems, 'line', continueItem]}
    />
  );
}

/** If the sides differ in exactly one choice parameter, returns it, so that the menu can offer its other values. */
function getDifferingChoice(
  world: World,
  scenario: Scenario,
): Extract<ParameterDescription, { readonly kind: 'choice' }> | undefined {
  const { compare } = scenario;
  const parameters = getOfferedParameters(world, scenario);
  const [name, ...more] = new Set(
    [compare?.first, compare?.second].flatMap((item) => Object.keys(item?.parameters ?? {})),
  );
  const parameter = more.length === 0 ? parameters.find((item) => item.name === name) : undefined;
  return parameter?.kind === 'choice' ? parameter : undefined;
}

const getSetupKey = ({ seed, parameters, start = null }: Scenario): string => sortedJson({ seed, parameters, start });

/** Extracts one side as a standalone scenario, using the matching library preset if there is one. */
function toStandaloneScenario(scenario: Scenario, side: SideName): Scenario {
  const run = getSideScenario(scenario, side);
  const preset = [getLoadedPreset(scenario.preset) ?? scenario, ...getPairedScenarios(scenario)].find(
    (candidate) => candidate.compare === undefined && getSetupKey(candidate) === getSetupKey(run),
  );
  return preset === undefined ? run : { ...preset, untilMs: run.untilMs, script: run.script };
}
