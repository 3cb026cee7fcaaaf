import type { ParameterDescription, Scenario, Service, World } from './types.ts';

/* What follows from a run's cloud service, in any world that has the parameter `service`. */

export const hasService = ({ parameters: { service = 'none' } }: Pick<Scenario, 'parameters'>): boolean =>
  service !== 'none';

/** Without a service, every fix is offered. */
export const offersFix = (service: Service | undefined, fixId: string): boolean =>
  service === undefined || fixId in service.fixes || service.generalFixes.includes(fixId);

/** The parameters that the page lets users change. A service has only those, and the choices, that it really offers. */
export function getOfferedParameters(world: World, { parameters }: Scenario): readonly ParameterDescription[] {
  const service = world.getService?.(parameters);
  if (service === undefined) return world.parameters.filter(({ name }) => name !== 'service');
  return service.settings.map((name) =>
    withOfferedChoices(world.parameters.find((parameter) => parameter.name === name)!, service),
  );
}

function withOfferedChoices(parameter: ParameterDescription, { choices }: Service): ParameterDescription {
  const offered = choices?.[parameter.name];
  if (parameter.kind !== 'choice' || offered === undefined) return parameter;
  return { ...parameter, choices: parameter.choices.filter(({ value }) => offered.includes(value)) };
}

/** A library scenario for the service that `run` has, if that is one of the services that share it. */
export function withSharingService(preset: Scenario, run: Scenario, world: World): Scenario {
  const service = world.getService?.(run.parameters);
  if (service === undefined || service.preset !== preset.preset) return preset;
  return { ...preset, parameters: { ...preset.parameters, service: run.parameters.service! } };
}

/** "Spanner: Two transactions, one photo". The name comes first, because a phone cuts off the end. */
export function getTitleWithService({ title, parameters }: Scenario, world: World): string {
  const service = world.getService?.(parameters);
  return service === undefined || title.includes(service.name) ? title : `${service.name}: ${title}`;
}
