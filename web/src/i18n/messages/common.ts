export const zh = {
  back: '返回',
  cancel: '取消',
  close: '关闭',
  loading: '正在加载',
  retry: '重试',
  theme: { auto: '跟随系统', dark: '深色', label: '外观', light: '浅色' },
}

export const en: typeof zh = {
  back: 'Back',
  cancel: 'Cancel',
  close: 'Close',
  loading: 'Loading',
  retry: 'Try again',
  theme: { auto: 'Automatic', dark: 'Dark', label: 'Appearance', light: 'Light' },
}
