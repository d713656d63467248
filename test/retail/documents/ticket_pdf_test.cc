#include "retail/documents/ticket_pdf.h"

#include <gtest/gtest.h>

#include "platform/render/aztec.h"
#include "test/retail/documents/pdf_pages.h"
#include "test/retail/documents/some_tickets.h"

namespace chepiao {
namespace {

// An independent reader looks at what is drawn: ./dev test papers-read.
TEST(ticket_pdf, has_a_page_for_three_tickets) {
  EXPECT_EQ(test::pdf_pages(pdf_of(test::some_order(1), paper_language::zh)), 1);
  EXPECT_EQ(test::pdf_pages(pdf_of(test::some_order(3), paper_language::en)), 1);
  EXPECT_EQ(test::pdf_pages(pdf_of(test::some_order(4), paper_language::en)), 2);
}

TEST(ticket_pdf, is_small_and_the_same_with_warm_caches) {
  auto const first = pdf_of(test::some_order(1), paper_language::zh);
  EXPECT_LE(first.size(), 40'000U);
  pdf_of(test::some_order(3), paper_language::en);
  EXPECT_EQ(pdf_of(test::some_order(1), paper_language::zh), first);
}

TEST(aztec, is_square_with_a_bullseye_in_the_middle) {
  auto const code = aztec_of("CP1");
  auto const middle = code.side / 2;
  EXPECT_TRUE(code.is_black(middle, middle));
  EXPECT_FALSE(code.is_black(middle, middle + 1));
  EXPECT_TRUE(code.is_black(middle, middle + 2));
  EXPECT_THROW(aztec_of(std::string(4'000, 'x')), std::invalid_argument);
}

}  // namespace
}  // namespace chepiao
