export const zh = {
  heading: '安全验证',
  letters: '图形验证码',
  other: '换一张',
  picture: '五位字符验证码；也可以等待验证自动完成',
  send: '继续',
  text: '正在进行安全验证，几秒内自动完成，无需操作。',
  type: '改用图形验证码',
}

export const en: typeof zh = {
  heading: 'Security check',
  letters: 'Characters in the image',
  other: 'New image',
  picture: 'Five characters to type. If you wait, the check completes automatically.',
  send: 'Continue',
  text: 'We’re checking that you’re not a bot. This takes a few seconds and you don’t need to do anything.',
  type: 'Type a code instead',
}
