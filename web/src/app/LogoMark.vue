<template>
  <svg viewBox="0 0 32 32" aria-hidden="true">
    <path d="M3 9h26v4a3 3 0 0 0 0 6v4H3v-4a3 3 0 0 0 0-6z" fill="var(--header-mark, var(--color-stripe))" />
    <path
      d="M11 16h9m-3-3 3 3-3 3"
      fill="none"
      stroke="var(--color-header)"
      stroke-width="2"
      stroke-linecap="round"
      stroke-linejoin="round"
    />
  </svg>
</template>
