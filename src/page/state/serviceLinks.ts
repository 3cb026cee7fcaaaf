import type { CloudService } from '#engine/curriculum/reference/cloud.ts';
import { SERVICE_FACTS, type ServiceId } from '#engine/curriculum/reference/services.ts';
import { ENGINE_VERSION } from '#engine/simulation/scenarios/engine.ts';
import { to } from './route.ts';

export const SERVICE_IDS = Object.keys(SERVICE_FACTS) as readonly ServiceId[];

/** The link that opens a cloud service's scenario in that service's words. Without `e`, it would seem cut off. */
export function getServiceHref(service: ServiceId): string {
  const { preset } = SERVICE_FACTS[service];
  const defaultService = SERVICE_IDS.find((id) => SERVICE_FACTS[id].preset === preset);
  return service === defaultService ? to.play(preset) : `${to.play(preset)}&set=service:${service}&e=${ENGINE_VERSION}`;
}

export const getCloudHref = (entry: CloudService): string =>
  'service' in entry ? getServiceHref(entry.service) : to.play(entry.preset);
