set(CC aliyun_voice.cc channel.cc group_robots.cc kinds.cc mail.cc message_rows.cc notice.cc notifier.cc p256.cc phone_apps.cc reply.cc secrets.cc
       telegram.cc text.cc web_push.cc web_push_cipher.cc webhook.cc words.cc)
set(H channel.h channel_settings.h kind.h mail.h message.h message_rows.h notice.h notifier.h p256.h reply.h secrets.h text.h web_push.h
      web_push_cipher.h words.h)
