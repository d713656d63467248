import type zh from './zh'

export default {
  title: 'Help',
  search: 'Search the help',
  searchExample: 'For example: 40101, callback, review',
  topicList: 'Help topics',
  topics: { guide: 'User guide', faq: 'FAQ', signing: 'API and signing', terminal: 'Writing a terminal', errors: 'Error codes', host: 'Host commands' },
  found: 'Articles found: {count}',
  notFound: 'Nothing found',
  notFoundText: 'Try another word, or see the API reference.',
  open: 'Open {page}',
} satisfies typeof zh
