import type zh from './zh'

export default {
  title: 'Flagged accounts',
  description: 'Accounts that behave like bots. Risk scores decay over time; a cleared account is served normally for a day.',
  account: 'Account',
  measure: 'Measure',
  reason: 'Reason',
  score: 'Risk score',
  until: 'Until',
  clear: 'Clear flag',
  cleared: 'Flag cleared',
  empty: 'No accounts are flagged',
  more: 'More accounts are flagged than can be shown here.',
  measures: { challenged: 'Challenged', delayed: 'Delayed', refused: 'Blocked', slow_lane: 'Served last' },
  reasons: {
    challenge_failed: 'Failed challenges', even_pace: 'Requests at regular intervals', hasty_order: 'Orders without browsing',
    instant_order: 'Orders right after signing in', limit_reached: 'Too many requests', new_account: 'New account',
    seats_gathered: 'Hoards one departure with other accounts', seats_returned: 'Holds seats and releases them',
  },
} satisfies typeof zh
