export const zh = {
  heading: '没有这个页面',
  home: '回到购票',
  text: '地址可能有误，或者页面已经移走。',
}

export const en: typeof zh = {
  heading: 'There is no such page',
  home: 'Back to tickets',
  text: 'The address may be wrong, or the page has moved.',
}
