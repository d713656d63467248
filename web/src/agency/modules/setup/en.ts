import type zh from './zh'

export default {
  title: 'Set up',
  heading: 'About your company',
  text: 'You can come back to this page to change both.',
  name: 'Company name',
  nameHint: 'Shown in the console',
  zoneHint: 'Of times, statements and daily figures',
  finish: 'Save and continue',
} satisfies typeof zh
