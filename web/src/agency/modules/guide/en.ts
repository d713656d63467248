import type zh from './zh'

export default {
  title: 'Set-up guide',
  description: 'These steps lead to a first finished task. Each is checked against what the server has now.',
  banner: 'No task has been completed yet.',
  resume: 'Continue the set-up',
  progress: '{done} of {all} done',
  complete: 'All set',
  done: '(done)',
  missing: '(to do)',
  useOwnAccount: 'Use my own account',
  steps: {
    office: { title: 'Register an office', text: 'Terminals and PNRs belong to an office.', action: 'Add an office' },
    user: { title: 'Add a user', text: 'Users submit tasks to the offices that they are granted. To try it first, use your own account: it gets a credit limit of {credit}.', action: 'Add a user' },
    price: { title: 'Set a price', text: 'Tasks are free until you set one. If you charge nothing, skip this step and the next.', action: 'Add a price' },
    funds: { title: 'Top up the user', text: 'The fee is held when a task is submitted, and charged when it is done.', action: 'Top up' },
    terminal: { title: 'Add a terminal', text: 'Each PC that carries out tasks is a terminal, known by its office and PID.', action: 'Add a terminal' },
    online: { title: 'Start the terminal', text: 'Get its one-time code, and run the command shown on that PC. This step completes when the terminal is online.', action: 'Open the terminal' },
    task: { title: 'Submit a first task', text: 'Checking availability changes nothing, so it makes a good trial.', action: 'New task' },
    callback: { title: 'Connect your own system (optional)', text: 'Create an API key with a callback address. Results are sent there, signed, when tasks end.', action: 'Create an API key' },
  },
} satisfies typeof zh
