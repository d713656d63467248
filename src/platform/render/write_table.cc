#include "platform/render/write_table.h"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdlib>
#include <fstream>
#include <stdexcept>
#include <system_error>
#include <utility>

#include "platform/base/enum_table.h"
#include "platform/render/formats.h"
#include "platform/render/tally.h"

namespace chepiao::sheets {
namespace {

struct known_format {
  std::string_view name;
  std::string_view content_type;
  std::size_t rows_max;
  void (*write)(table const&, tally&, std::filesystem::path const&);
};

// In the order of the enum.
constexpr auto kFormats = std::to_array<known_format>({
    {"csv", "text/csv; charset=utf-8", 1'000'000, write_csv},
    {"xlsx", "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet", 1'000'000,
     write_xlsx},
    {"pdf", "application/pdf", 20'000, write_pdf},
});

known_format const& known(format f) {
  return enum_entry(kFormats, f);
}

// Gone at the end, unless it is to stay.
struct draft_file {
  std::filesystem::path path;
  bool stays = false;

  explicit draft_file(std::filesystem::path file) : path{std::move(file)} {}
  draft_file(draft_file const&) = delete;
  draft_file& operator=(draft_file const&) = delete;
  ~draft_file() {
    auto ignored = std::error_code{};
    if (!stays) {
      std::filesystem::remove(path, ignored);
    }
  }
};

std::filesystem::path new_file(std::filesystem::path const& folder) {
  auto name = (folder / "table_XXXXXX").string();
  auto const made = ::mkstemp(name.data());
  if (made < 0) {
    throw std::system_error{errno, std::generic_category(), "mkstemp"};
  }
  ::close(made);
  return name;
}

}  // namespace

std::optional<format> format_named(std::string_view name) {
  auto const at = std::ranges::find(kFormats, name, &known_format::name);
  return at == kFormats.end() ? std::nullopt
                              : std::optional{static_cast<format>(at - kFormats.begin())};
}

std::string_view content_type_of(format f) {
  return known(f).content_type;
}

std::size_t rows_max(format f) {
  return known(f).rows_max;
}

result<std::size_t> write_table(table const& t, format as, std::filesystem::path const& file) {
  auto draft = draft_file{file};
  auto rows = tally{t, rows_max(as)};
  known(as).write(t, rows, file);
  if (!rows.is_whole()) {
    return refuse(refusal_code::invalid_field, "period");
  }
  draft.stays = true;
  return rows.rows();
}

result<std::string> table_bytes(table const& t, format as, std::filesystem::path const& folder) {
  auto const draft = draft_file{new_file(folder)};
  TRY(write_table(t, as, draft.path));
  auto const size = std::filesystem::file_size(draft.path);
  if (size > kAnswerMax) {
    return refuse(refusal_code::invalid_field, "period");
  }
  auto out = std::string(size, '\0');
  auto in = std::ifstream{draft.path, std::ios::binary};
  if (!in.read(out.data(), static_cast<std::streamsize>(size))) {
    throw std::runtime_error{"a table cannot be read"};
  }
  return out;
}

}  // namespace chepiao::sheets
