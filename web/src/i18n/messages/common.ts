export const zh = {
  back: '返回',
  cancel: '取消',
  close: '关闭',
  loading: '正在加载',
  retry: '重试',
}

export const en: typeof zh = {
  back: 'Back',
  cancel: 'Cancel',
  close: 'Close',
  loading: 'Loading',
  retry: 'Try again',
}
