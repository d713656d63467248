#include <stdexcept>

#include "cli/watch/cookie_jar.h"
#include "cli/watch/order_page.h"
#include "cli/watch/python_config.h"
#include "cli/watch/train_row.h"
#include "cli/watch/watch_file.h"
#include "platform/base/check.h"
#include "test/fuzz/fuzz.h"

// What hosts answer to the assistant, and the files of other assistants.

namespace chepiao::fuzz {
namespace {

using namespace upstream;

void check_config(std::string const& text) {
  try {
    // What it writes can always be read.
    read_watch_text(watch_file_of_python(text).toml, "converted.toml");
  } catch (std::runtime_error const& e) {
    CHECK(std::string_view{e.what()}.starts_with("line "));
  }
}

}  // namespace

void try_input(std::string_view input) {
  if (auto const row = read_train_row(input)) {
    CHECK(!row->number.empty());
    plain_secret(*row);
  }
  if (auto const page = read_order_page(input)) {
    CHECK(!page->token.empty() && !page->left.empty());
  }
  auto jar = cookie_jar{};
  jar.take(input);
  CHECK(cookie_jar::of_text(jar.text()).for_path("/otn") == jar.for_path("/otn"));
  check_config(std::string{input});
}

}  // namespace chepiao::fuzz
