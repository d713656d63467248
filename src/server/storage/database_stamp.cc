#include "server/storage/database_stamp.h"

#include <array>
#include <cerrno>
#include <fstream>
#include <stdexcept>
#include <string_view>
#include <system_error>

#include <fmt/format.h>

#include "platform/db/sql.h"

namespace chepiao::app {

bool has_bytes(std::filesystem::path const& file) {
  return std::filesystem::is_regular_file(file) && std::filesystem::file_size(file) > 0;
}

std::optional<database_header> read_header(std::filesystem::path const& file) {
  constexpr auto kUserVersionAt = std::size_t{60};
  constexpr auto kApplicationIdAt = std::size_t{68};
  auto bytes = std::array<char, 100>{};
  if (!has_bytes(file) || std::filesystem::file_size(file) < bytes.size()) {
    return std::nullopt;
  }
  if (!std::ifstream{file, std::ios::binary}.read(bytes.data(), bytes.size())) {
    throw std::system_error{errno, std::generic_category(), "read " + file.string()};
  }
  auto const header = std::string_view{bytes.data(), bytes.size()};
  if (!header.starts_with("SQLite format 3")) {
    return std::nullopt;
  }
  auto const big_endian = [&](std::size_t at) {
    auto value = std::uint32_t{0};
    for (auto const byte : header.substr(at, sizeof value)) {
      value = value << 8U | static_cast<unsigned char>(byte);
    }
    return static_cast<std::int32_t>(value);
  };
  return database_header{
      .stamp = big_endian(kApplicationIdAt),
      .is_blank = big_endian(kUserVersionAt) == 0 && !has_bytes(file.string() + "-wal")};
}

void stamp_database(std::filesystem::path const& file, std::int32_t folder_id) {
  using std::filesystem::perms;
  std::filesystem::create_directories(file.parent_path());
  auto db = sql::connection{file};
  std::filesystem::permissions(file, perms::owner_read | perms::owner_write);
  db.execute(fmt::format("PRAGMA synchronous = EXTRA; PRAGMA application_id = {}", folder_id));
  if (db.query_text("PRAGMA wal_checkpoint(TRUNCATE)") != "0") {
    throw std::runtime_error{file.string() + " is in use by another process"};
  }
}

}  // namespace chepiao::app
