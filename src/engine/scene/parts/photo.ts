/*
 * Procedurally drawn thumbnails: one subject each, in four tones of one hue. They fit a card of 50 × 34 units centred
 * on the origin. Subjects sit at the right because the job number is at the bottom left.
 */

/** `mid` is the background, `dark` the subject and `light` the highlights. */
export type PhotoTone = 'mid' | 'dark' | 'light';
export type PhotoLayer = readonly [tone: PhotoTone, d: string];

/** In the same order as the photos' file names: `beach-0.jpg`, `wedding-1.jpg`, `cat-2.jpg` … */
const SUBJECTS = [
  'beach',
  'wedding',
  'cat',
  'passport',
  'skyline',
  'forest',
  'birthday',
  'menu',
  'team',
  'sunset',
] as const;
export type PhotoSubject = (typeof SUBJECTS)[number];

/** The image area inside the card's paper border, in card units. */
export const PHOTO = { left: -22.5, top: -14.5, width: 45, height: 29 } as const;

const dot = (x: number, y: number, r: number): string =>
  `M${x - r} ${y}a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0Z`;
const bar = (x: number, y: number, w: number, h: number): string => `M${x} ${y}h${w}v${h}h${-w}Z`;

const PHOTOS: { readonly [subject in PhotoSubject]: readonly PhotoLayer[] } = {
  beach: [
    ['mid', bar(-22.5, 1, 45, 7)],
    ['light', `${bar(-22.5, 8, 45, 6.5)}${dot(-13, -7, 3.6)}`],
    ['dark', `M1 -1A10.5 10.5 0 0 1 22 -1Z${bar(10.6, -1, 1.8, 13)}`],
    ['light', 'M8 -1Q8 -8 11.5 -11.4Q15 -8 15 -1Z'],
  ],
  wedding: [
    ['mid', 'M-3 14.5V0Q-3 -13.4 10.4 -13.4Q22.5 -13.4 22.5 -1V14.5Z'],
    [
      'dark',
      `${dot(5.6, -6.2, 3.4)}M0 14.5V2Q0 -2 5.6 -2Q10.6 -2 10.6 2V14.5ZM-11 -2.2C-19 -7.4 -15 -13 -11 -9.4C-7 -13 -3 -7.4 -11 -2.2Z`,
    ],
    ['light', 'M15.4 -10.2Q20.4 -10 20.6 -3L22.5 14.5H8.6L13 1.4Q10.4 -9.8 15.4 -10.2Z'],
    ['dark', dot(14.6, -5, 2.7)],
  ],
  cat: [
    ['dark', `M1 4L1.6 -11.5L8 -6.2Q11 -7 14 -6.2L20.4 -11.5L21 4Q20 13 11 13Q2 13 1 4Z`],
    ['light', `${dot(6.6, 0.6, 2.3)}${dot(15.4, 0.6, 2.3)}M9.4 5.4H12.6L11 7.4Z`],
    ['dark', `${bar(6, -1.2, 1.2, 3.6)}${bar(14.8, -1.2, 1.2, 3.6)}`],
  ],
  passport: [
    ['light', `${bar(-18.5, -10.5, 14, 2.6)}${bar(-18.5, -5.5, 9, 2.6)}`],
    ['dark', `${dot(11, -4.4, 5.6)}M0.6 14.5Q0.6 3.6 11 3.6Q21.4 3.6 21.4 14.5Z`],
    ['light', 'M8 3.8L11 9.4L14 3.8Z'],
  ],
  skyline: [
    ['mid', 'M-22.5 14.5V-1H-17V-6H-10V-2H-5V-8H0V14.5Z'],
    ['dark', 'M0 14.5V-2H6V-12.5H13.4V-5H21V14.5Z'],
    [
      'light',
      [
        [2, 1],
        [2, 6],
        [8, -9],
        [8, -4],
        [8, 1],
        [8, 6],
        [15.6, -1.6],
        [15.6, 3.4],
        [15.6, 8.4],
      ]
        .map(([x, y]) => bar(x!, y!, 2.8, 2.4))
        .join(''),
    ],
  ],
  forest: [
    ['mid', 'M-16 -9L-8.5 5H-23L-16 -9ZM-4 -11.5L5 6H-13Z'],
    ['light', dot(-10, -10.4, 2.6)],
    ['dark', 'M11.4 -13.4L18 -3.4H15.4L20.4 4H17.4L22.4 11.4H13V14.5H9.8V11.4H0.4L5.4 4H2.4L7.4 -3.4H4.8Z'],
  ],
  birthday: [
    ['mid', `${dot(-13, -6.6, 5)}${bar(-13.4, -2, 0.9, 8)}`],
    ['dark', `M1 2H21.4V14.5H1Z${dot(5.4, -8.4, 1.7)}${dot(11.2, -9.6, 1.7)}${dot(17, -8.4, 1.7)}`],
    [
      'light',
      `M1 1H21.4V5Q19.7 9.6 18 5.4Q16.3 9.6 14.6 5.4Q12.9 9.6 11.2 5.4Q9.5 9.6 7.8 5.4Q6.1 9.6 4.4 5.4Q2.7 9.6 1 5Z${bar(4.4, -5.6, 2, 7)}${bar(10.2, -6.8, 2, 8)}${bar(16, -5.6, 2, 7)}`,
    ],
  ],
  menu: [
    ['dark', 'M1 -1.4Q1 -11.6 11.2 -11.6Q21.4 -11.6 21.4 -1.4ZM1 8.6H21.4Q21.4 13.2 17.4 13.2H5Q1 13.2 1 8.6Z'],
    ['mid', bar(1.4, 3.2, 19.6, 4.2)],
    [
      'light',
      `M0 -0.4H22.4V1.6Q20 4.6 17.4 1.8Q14.4 4.8 11.2 1.8Q8 4.8 5 1.8Q2.4 4.6 0 1.6Z${dot(7, -6.2, 1)}${dot(11.6, -8.2, 1)}${dot(15.8, -5.6, 1)}`,
    ],
  ],
  team: [
    [
      'mid',
      `${dot(1.6, -5, 4)}${dot(19, -5, 4)}M-6 14.5V5Q-6 0.4 1.6 0.4Q9 0.4 9 5V14.5ZM13 14.5V5Q13 0.4 19 0.4Q22.5 0.4 22.5 2V14.5Z`,
    ],
    ['dark', `${dot(10.4, -3, 4.8)}M1.8 14.5V9Q1.8 3.4 10.4 3.4Q19 3.4 19 9V14.5Z`],
    ['light', 'M7.4 -2.4Q10.4 1.6 13.4 -2.4Z'],
  ],
  sunset: [
    ['light', 'M1 3.6A10.4 10.4 0 0 1 21.8 3.6Z'],
    ['dark', 'M-22.5 3H22.5V14.5H-22.5ZM-10.4 -11.6V1.4H-18.6ZM-9 -8.4L-3 1.4H-9Z'],
    ['light', `${bar(5.4, 5.6, 12, 1.8)}${bar(8.4, 9, 6, 1.8)}`],
  ],
};

/** The subject that matches the job's file name. */
export const getPhotoSubject = (jobId: number): PhotoSubject => SUBJECTS[jobId % SUBJECTS.length]!;

export const getPhotoLayers = (jobId: number): readonly PhotoLayer[] => PHOTOS[getPhotoSubject(jobId)];
