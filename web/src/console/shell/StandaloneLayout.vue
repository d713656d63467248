<script setup lang="ts">
import LogoMark from '@/app/LogoMark.vue'
import { useApplication } from '../application'
import LanguageButton from './LanguageButton.vue'
import PageOutlet from './PageOutlet.vue'

const { name } = useApplication()
</script>

<template>
  <header class="flex h-14 items-center gap-2 border-b border-line bg-card px-4">
    <LogoMark class="size-8" />
    <span class="me-auto text-lg font-semibold">{{ $t('app.name') }} {{ $t(name) }}</span>
    <LanguageButton />
  </header>
  <main class="mx-auto w-full max-w-5xl px-4 py-8">
    <PageOutlet />
  </main>
</template>
