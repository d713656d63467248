#include <memory>
#include <string>

#include "platform/base/check.h"
#include "platform/text/utf8.h"
#include "test/agency/host/host_desk.h"
#include "test/fuzz/fuzz.h"

// Whatever is typed at a host session, line by line: there is an answer, as text and as JSON, and
// the next one can type. A sale of its own for a thousand inputs.

namespace chepiao::fuzz {
namespace {

void check_screen(host::screen const& shown) {
  CHECK(is_utf8(shown.text));
  CHECK(shown.page >= 1 && shown.page <= shown.pages);
  CHECK(shown.code != "failed");
  CHECK(shown.data.starts_with('{') && shown.data.ends_with('}'));
}

std::unique_ptr<test::host_desk> new_desk() {
  auto desk = std::make_unique<test::host_desk>();
  desk->pay_in(101, 1'000'000);
  return desk;
}

}  // namespace

void try_input(std::string_view input) {
  constexpr auto kInputsPerSale = 1'000;
  static auto desk = new_desk();
  static auto inputs = 0;
  if (++inputs % kInputsPerSale == 0) {
    desk.reset();
    desk = new_desk();
  }
  check_screen(desk->type(test::host_desk::kWang, "SI^AV:BJPSHH/25NOV"));
  check_screen(desk->type(test::host_desk::kWang, std::string{input}));
  check_screen(desk->type(test::host_desk::kWang, "RT"));
  check_screen(desk->type(test::host_desk::kWang, "IG"));
}

}  // namespace chepiao::fuzz
