export const zh = {
  heading: '页面不存在',
  home: '返回首页',
  text: '请检查网址是否正确，页面可能已被移除。',
}

export const en: typeof zh = {
  heading: 'Page not found',
  home: 'Search for tickets',
  text: 'Check the address. The page may have moved.',
}
