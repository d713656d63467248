// In `consent`, brackets mark the links: to the terms, then to the privacy notice.
export const zh = {
  all: '全部帮助主题',
  consent: {
    both: '继续即表示您同意[服务条款]，并已阅读[隐私政策]。',
    terms: '继续即表示您同意[服务条款]。',
    'privacy-notice': '我们按照[隐私政策]处理您的个人信息。',
  },
  empty: '暂无帮助内容',
  heading: '帮助中心',
  loading: '正在加载',
  newTab: '在新标签页中打开',
  otherLanguage: '本页仅提供英文版。',
  'privacy-notice': '隐私政策',
  terms: '服务条款',
  updated: '更新于 {date}',
}

export const en: typeof zh = {
  all: 'All help topics',
  consent: {
    both: 'By continuing, you accept our [terms and conditions] and confirm that you have read our [privacy notice].',
    terms: 'By continuing, you accept our [terms and conditions].',
    'privacy-notice': 'Our [privacy notice] explains how we use your details.',
  },
  empty: 'There are no help topics yet',
  heading: 'Help',
  loading: 'Loading',
  newTab: 'Opens in a new tab',
  otherLanguage: 'This page is only available in Chinese.',
  'privacy-notice': 'Privacy notice',
  terms: 'Terms and conditions',
  updated: 'Last updated {date}',
}
