import { expect, test } from 'vitest';
import { findSecretFragment, redactSecrets } from '#common/utils/trainerLink.ts';

test.each(['#lead=s3-_x', '#/lead=s3-_x', '#LEAD%3Ds3-_x', '#/play?s=naive#lead=s3-_x', '#/%23lead=s3-_x.'])(
  'finds and redacts the secret in %s',
  (fragment) => {
    expect(findSecretFragment(fragment)).toBe('#lead=s3-_x');
    expect(redactSecrets(`got ${fragment} and ${fragment}`)).not.toContain('s3');
  },
);

test.each(['', '#/notes?tab=1', '#/play?s=kill-the-leader', '#/failures?q=lead%3D'])('leaves %s alone', (fragment) => {
  expect(findSecretFragment(fragment)).toBeUndefined();
  expect(redactSecrets(fragment)).toBe(fragment);
});
