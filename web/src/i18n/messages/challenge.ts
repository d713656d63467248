export const zh = {
  heading: '请稍候',
  letters: '图中的字符',
  other: '换一张',
  picture: '需要输入的五个字母和数字；您也可以等待设备自动完成',
  send: '继续',
  text: '正在确认不是程序在抢票，您的设备会在几秒内自动完成。',
  type: '改为输入字符',
}

export const en: typeof zh = {
  heading: 'One moment',
  letters: 'Letters in the picture',
  other: 'Another picture',
  picture: 'Five letters and digits to type; this device solves the task by itself if you wait',
  send: 'Continue',
  text: 'We make sure that no program takes the seats. Your device does it by itself in some seconds.',
  type: 'Type letters instead',
}
