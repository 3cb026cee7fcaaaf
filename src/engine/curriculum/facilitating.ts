import { DOTNET_REQUIREMENT, NODE_REQUIREMENT } from '#common/package/requirements.ts';
import { type Contingency, PLAYGROUND_STEP_ID } from './lesson.ts';
import type { Plan } from './plan.ts';
import type { RoomKind } from './roomKind.ts';
import { isExercise, type Step } from './step.ts';
import { SAVE_TAKE_HOME } from './takeHome.ts';

/** The SDK that people need to do these steps in C#. Undefined if nobody writes code. */
export function findDotnetSdk(steps: readonly Step[]): string | undefined {
  return steps.some(isExercise) ? DOTNET_REQUIREMENT : undefined;
}

function listEquipment(steps: readonly Step[], { language }: Plan): readonly string[] {
  const sdk = findDotnetSdk(steps);
  if (sdk === undefined) return ['Ask everyone to bring a phone. Bring paper, pens and a board.'];
  return [
    'Ask everyone to bring a phone, and each pair a laptop for the exercise: a phone only chooses among finished pieces of code. Bring paper, pens and a board.',
    language === 'csharp'
      ? `For C#, people install ${NODE_REQUIREMENT} and the ${sdk}. The plan has no time for that, so send the message from this run sheet’s page a few days ahead. Anyone whose laptop isn’t ready can write TypeScript in the browser.`
      : `TypeScript needs only a browser. For C#, people install ${NODE_REQUIREMENT} and the ${sdk} beforehand. Choose C# in your plan to get a message that you can send them.`,
  ];
}

const BUTTON_TIP =
  'One button leads the whole workshop. Page Down or a clicker presses it, too. “Tools” shows the other controls.';
const MENU_TIP = 'The minutes above the step open your menu. “Facilitator notes” opens a second window';
const NO_VOTES_TIP = 'If nobody votes, it runs the tempting wrong fix, and then the right one.';

const LEADING_TIPS: { readonly [room in RoomKind]: readonly string[] } = {
  live: [
    'The phones follow your screen. The page “For trainers” says how to start the live server. Everyone scans the QR code. Choose the workshop, length and language there, or paste your plan’s link, and press “Begin”.',
    'After a rehearsal, press “Start a new workshop” beside the QR code, so that the room doesn’t see your code.',
    `${MENU_TIP}, and a QR code there brings the notes and their remote control to your own phone.`,
    `${BUTTON_TIP} “Everyone may break it” in your notes lets the phones inject faults.`,
    `At a goal, each phone tries by itself until you press “Show a solution”. At a choice, the phones vote, and the screen runs the options by their votes. ${NO_VOTES_TIP}`,
  ],
  hosted: [
    'Press “Open on the screen” on this run sheet. Everyone scans the QR code or types the address, and you press “Begin”. People move on by themselves, so tell them when to. For latecomers, your menu has “QR code for the room”.',
    'After a rehearsal, press “Start a new workshop” beside the QR code, so that the room doesn’t see your code.',
    `${MENU_TIP}.`,
    BUTTON_TIP,
    `At a goal, let people try before you press “Show a solution”. At a bet, a choice or an incident, count hands and enter the numbers on the screen. It runs a choice’s options by those numbers. ${NO_VOTES_TIP}`,
  ],
};

/** What the facilitator does before leading these steps. */
export const getPreparationSteps = (
  steps: readonly Step[],
  plan: Plan,
  room: RoomKind = 'hosted',
): readonly string[] => [
  ...listEquipment(steps, plan),
  `The day before, open the workshop on the laptop that projects. Play its first run${steps.some(isExercise) ? ', and write its code yourself' : ''}. All minutes here are estimates, so note how long you take.`,
  ...LEADING_TIPS[room],
];

/** For the notes of each step that offers the take-home. */
export const TAKE_HOME_NOTES = `Before people leave, ask them to press *${SAVE_TAKE_HOME}* on their own devices, and wait until they have the file. Then press “Keep this workshop”.`;

/** Opens the notes of a workshop's first step with the editor. */
export const PAIRING_NOTES =
  'Work in pairs at a laptop. One types, the other predicts each run, and they swap after each level. A phone chooses among edits instead. *Use a solution* lets a slow pair catch up.';

/** What to do when the network fails. */
export const getOfflineTips = (steps: readonly Step[]): readonly string[] => [
  'The screen plays on: the page needs no network once it is loaded.',
  'The room bets with fingers: on three, everyone shows answer 1, 2 or 3. Then they call out what to break.',
  ...(steps.some(isExercise)
    ? [
        'For the exercise, several people share a laptop that had opened the page before. Otherwise write the code together, on the screen.',
      ]
    : []),
];

/** What to do when the trainer's computer fails. */
export const RECOVERY_TIPS: { readonly [room in RoomKind]: readonly string[] } = {
  live: [
    'The tab is closed: press Enter in the terminal. The screen opens at the same step.',
    'The laptop or the command has stopped: start the same command again. Phones come back by themselves.',
    'Bets, votes and sentences stay in that laptop’s browser. Press “Keep this workshop” before you leave.',
  ],
  hosted: [
    'The tab is closed, or the laptop has stopped: press “Open on the screen” on this run sheet again, and choose your step in the step menu. Nobody else’s page is affected.',
    'The hands that you counted stay in that laptop’s browser. Press “Keep this workshop” before you leave.',
  ],
};

/** Troubleshooting tips for every workshop; each run sheet adds its own. */
export const getCommonContingencies = (steps: readonly Step[], room: RoomKind): readonly Contingency[] => [
  {
    when: 'Nobody bets',
    then: `${room === 'live' ? '“There is no prize, and no name on your bet.”' : '“There is no prize. On three, show 1, 2 or 3 fingers.”'} Then play the run immediately.`,
  },
  { when: 'Everybody is right', then: '“Who can explain it to someone who isn’t?” Then skip the next question.' },
  ...(steps.some(isExercise)
    ? [{ when: 'A pair is stuck', then: '“Which check is the first red one? Watch only that run.”' }]
    : []),
  { when: 'Someone has broken everything', then: 'Put their link on the screen. This is the best moment of the day.' },
  {
    when: 'A phone shows something else',
    then:
      room === 'live'
        ? '“Press ‘With the screen’.”'
        : 'Show “QR code for the room” from your menu. It opens the screen’s step.',
  },
  {
    when: 'You are ten minutes late',
    then: [
      steps.some(({ id }) => id === PLAYGROUND_STEP_ID) && 'Leave the playground as homework.',
      'Follow “Running late?” at each step, or choose “Skip this step” in the step menu.',
      steps.some(isExercise) && 'Never skip the exercise.',
    ]
      .filter(Boolean)
      .join(' '),
  },
];
