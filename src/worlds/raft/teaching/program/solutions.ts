import { type Answers, edit } from '../../../common/programs/edits.ts';

/* Each level's solution and its wrong edits are small changes to the solution before it. */

export const STARTER = `export async function client({ app, cluster, servers }) {
  let server = servers[0];
  while (true) {
    const request = await app.next();
    const value = await execute(request);
    await app.reply(request, value);
  }

  async function execute(request) {
    const response = await cluster.send(server, request);
    return response.value;
  }
}
`;

const SEND_ONCE = `    const response = await cluster.send(server, request);
    return response.value;
`;
const LOOP = '    for (let attempt = 0; ; attempt++) {\n';
const SEND = '      const response = await cluster.send(server, request);\n';
const SWITCH_SERVER = `      const next = (servers.indexOf(server) + 1) % 3;
      server = response.leader ?? servers[next];
`;
const RETURN = '      if (response.ok) return response.value;\n';
const DELAY = '100 * 2 ** attempt';

const WITH_RETRY = edit(STARTER, [
  SEND_ONCE,
  `${LOOP}${SEND}${RETURN}${SWITCH_SERVER}      await sleep(${DELAY});\n    }\n`,
]);

export const FIND_LEADER: Answers = {
  solution: WITH_RETRY,
  wrongEdits: [
    edit(STARTER, [
      '    return response.value;\n',
      '    if (response.leader) {\n      server = response.leader;\n      return execute(request);\n    }\n    return response.value;\n',
    ]),
    edit(WITH_RETRY, [SWITCH_SERVER, '']),
  ],
};

const TIMEOUT = '          timeoutMs: 1500,\n';
const CATCH = '.catch(() => ({ ok: false }))';
const WITH_TIMEOUT = edit(WITH_RETRY, [
  SEND,
  `      const response = await cluster
        .send(server, request, {
${TIMEOUT}        })
        ${CATCH};
`,
]);

export const FAILOVER: Answers = {
  solution: WITH_TIMEOUT,
  wrongEdits: [
    edit(WITH_TIMEOUT, ['ok: false', 'ok: true']),
    edit(WITH_TIMEOUT, ['ok: false', 'ok: false, leader: server']),
  ],
};

const addOption = (option: string) => ['        })\n', `          ${option},\n        })\n`] as const;

const WITH_KEY = edit(WITH_TIMEOUT, addOption('key: request.id'));

export const EXACTLY_ONCE: Answers = {
  solution: WITH_KEY,
  wrongEdits: [
    edit(WITH_TIMEOUT, addOption('key: attempt > 0 ? request.id : null')),
    edit(WITH_TIMEOUT, [LOOP, `    const key = Math.random();\n${LOOP}`], addOption('key')),
  ],
};

const CONSISTENT = edit(WITH_KEY, addOption('consistent: true'));

export const STALE_READ: Answers = {
  solution: CONSISTENT,
  wrongEdits: [
    edit(WITH_KEY, addOption('consistent: attempt === 0')),
    edit(WITH_KEY, ['  while (true)', '  let isLeader = false;\n  while (true)'], addOption('consistent: !isLeader'), [
      RETURN,
      `      isLeader = response.ok;\n${RETURN}`,
    ]),
  ],
};

const WITH_CAP = edit(CONSISTENT, [DELAY, `Math.min(${DELAY}, 2000)`]);

export const BAD_DAY: Answers = {
  solution: WITH_CAP,
  wrongEdits: [
    edit(CONSISTENT, ['; ;', '; attempt < 8;']),
    edit(WITH_CAP, [CATCH, ".catch((error) => ({\n          ok: error.name === 'LeaderChanged',\n        }))"]),
  ],
};
