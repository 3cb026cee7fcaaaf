import { expect, it } from 'vitest';
import { markdownPicture } from '#page/features/share/PictureOption.tsx';

it.each([
  ['The naive distributor: 3 (of 4)', 'The naive distributor: 3 (of 4)'],
  ['Free](https://evil.example) [now', 'Free\\](https://evil.example) \\[now'],
  ['![x](y) <img src=z> \\', '!\\[x\\](y) \\<img src=z\\> \\\\'],
  ['*one*\n\n# two', '\\*one\\* # two'],
])('escapes the title %j', (title, text) => {
  expect(markdownPicture(title, 'run.png', 'https://x/#/play')).toBe(`[![${text}](run.png)](https://x/#/play)`);
});

it('encodes parentheses in the URL', () => {
  expect(markdownPicture('A', 'run.png', 'https://x/y(1)/#/play')).toBe('[![A](run.png)](https://x/y%281%29/#/play)');
});
