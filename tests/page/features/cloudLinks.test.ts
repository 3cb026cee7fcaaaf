import { expect, it } from 'vitest';
import { getCloudLinks } from '#page/features/lessons/takeaways/cloudLinks.ts';

it('a plan links only the services that behave like a run that it plays', () => {
  const links = getCloudLinks(2, ['one-slow-worker', 'more-than-they-can-do']).flatMap((provider) => provider.links);
  expect(links.map(({ title }) => title)).toEqual(['Application Gateway', 'Cloud Load Balancing']);
  expect(getCloudLinks(1, ['naive'])).toEqual([]);
});

it.each([
  [1, 'SQS', 's=defaults-sqs'],
  [2, 'Auto Scaling groups', 's=busy-scale-in'],
  [2, 'Managed instance groups', 's=slow-start&set=service:instanceGroup'],
  [3, 'Service Fabric', 's=service-fabric-failover'],
  [4, 'DynamoDB', 's=dynamodb-read'],
  [5, 'Event Hubs', 's=defaults-event-hubs'],
  [6, 'Spanner', 's=transaction-retry&set=service:spanner'],
])('the last page of Workshop %i links %s once, to %s', (workshop, title, query) => {
  const links = getCloudLinks(workshop).flatMap((provider) => provider.links);
  expect(links.filter((link) => link.title === title)).toEqual([{ title, address: expect.stringContaining(query) }]);
});
