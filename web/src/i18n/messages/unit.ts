export const zh = { minutes: '{count} 分钟', seconds: '{count} 秒' }

export const en: typeof zh = { minutes: '1 minute | {count} minutes', seconds: '1 second | {count} seconds' }
