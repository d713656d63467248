#include "platform/text/gsm_text.h"

#include <gtest/gtest.h>

namespace chepiao {
namespace {

TEST(gsm_text, replaces_only_what_the_alphabet_lacks) {
  EXPECT_EQ(gsm_text("Köln – Łódź · 5\u00a0€ „süß“…"), "Köln - Lodz - 5 € \"süß\"...");
  EXPECT_EQ(gsm_text("Départ à l’arrêt\u202f: año, código"), "Départ à l'arret : año, codigo");
}

TEST(gsm_text, leaves_a_text_alone_that_cannot_be_written_in_it) {
  for (auto const* const text :
       {"北京南 – 上海虹桥：停运", "A – Москва", "A – B https://rápido.example/", "A – \xFF"}) {
    EXPECT_EQ(gsm_text(text), text);
  }
}

}  // namespace
}  // namespace chepiao
