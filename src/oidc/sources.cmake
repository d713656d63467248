set(CC form_text.cc id_token.cc pending_sign_ins.cc provider_facts.cc settings.cc sign_on.cc signing_key.cc)
set(H form_text.h id_token.h pending_sign_ins.h provider_facts.h settings.h sign_on.h signing_key.h text_at.h)
