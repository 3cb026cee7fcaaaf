import type { PlaygroundBase } from '../../common/picture/playground.ts';
import { outageAlarm } from '../../common/picture/playgroundAlarms.ts';
import { harmRules } from '../explanations/harms.ts';
import type { WebAppMetricId } from '../model/metrics.ts';
import type { WebApp } from '../model/types.ts';
import { webApp } from './setups/webApp.ts';

const base: PlaygroundBase<WebApp, WebAppMetricId> = {
  alarms: [outageAlarm('balancer', 'load balancer', { isSingle: true }), outageAlarm('server', 'app server')],
  caseFinders: {},
  harmRules,
  externalKinds: ['users'],
};

export const playgrounds = [{ ...base, ...webApp }];
