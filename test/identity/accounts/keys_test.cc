#include <algorithm>
#include <fstream>
#include <iterator>
#include <regex>
#include <thread>

#include <gtest/gtest.h>

#include "identity/accounts/key_keeper.h"
#include "identity/accounts/personal_data.h"
#include "identity/accounts/sealed_columns.h"
#include "test/identity/accounts/people.h"

// The keys of personal data are exchanged while it is used.

namespace chepiao {
namespace {

using test::people;

std::string bytes_of(std::filesystem::path const& file) {
  auto in = std::ifstream{file, std::ios::binary};
  return {std::istreambuf_iterator{in}, {}};
}

void put(std::filesystem::path const& file, std::string const& bytes) {
  std::ofstream{file, std::ios::binary | std::ios::trunc} << bytes;
}

struct household {
  people who{};
  account_id account = who.sign_up("wei").value();
  passenger_id passenger = who.remember(account, {test::wei()}).value().at(0).passenger;

  std::string number() { return who->personal().traveller_of(passenger)->document_number; }
  std::filesystem::path key() const { return who.folder() / "identity.key"; }
  void exchange() {
    who->keys().exchange();
    while (!who->keys().is_done()) {
      std::this_thread::yield();
    }
  }
};

TEST(keys, are_exchanged_while_everything_stays_readable) {
  auto h = household{};
  auto const first = bytes_of(h.key());
  for (auto time = 0; time < 3; ++time) {
    h.exchange();
    EXPECT_EQ(h.number(), test::wei().document_number);
    h.who.open_again();
    EXPECT_EQ(h.number(), test::wei().document_number);
    EXPECT_TRUE(h.who.sign_in("wei")) << "passwords are mixed with a key, too";
    EXPECT_EQ(h.who.remember(h.account, {test::wei()}).value().at(0).passenger, h.passenger);
  }
  EXPECT_TRUE(bytes_of(h.key()).starts_with("3 "));
  EXPECT_NE(bytes_of(h.key()), first);
}

TEST(keys, of_before_do_not_open_what_is_there_now) {
  auto h = household{};
  auto const first = bytes_of(h.key());
  h.exchange();
  h.who.close();
  put(h.key(), first);
  EXPECT_THROW(h.who.open(), std::runtime_error);
}

TEST(keys, of_its_time_open_a_backup) {
  auto h = household{};
  auto const before = test::temporary_folder{};
  auto const after = test::temporary_folder{};
  h.who->backup_to(before.path());
  h.exchange();
  h.who->backup_to(after.path());
  for (auto const* copy : {&before, &after}) {
    auto files = system_io{};
    auto random = test::seeded_rng{99};
    auto const restored = identity{copy->path(), files, h.who.time, random, test::light_options()};
    EXPECT_EQ(restored.personal().traveller_of(h.passenger)->name, test::wei().name);
  }
}

// Dies at the n-th file that it writes.
class dying_io final : public io {
 public:
  explicit dying_io(int writes) : left_{writes} {}
  std::optional<std::vector<std::byte>> read(std::filesystem::path const& file,
                                             std::uint64_t max) override {
    return real_.read(file, max);
  }
  void write_atomic(std::filesystem::path const& file, std::span<std::byte const> data) override {
    if (left_-- <= 0) throw std::runtime_error{"it died"};
    real_.write_atomic(file, data);
  }
  std::vector<std::string> list(std::filesystem::path const& folder) override {
    return real_.list(folder);
  }
  void remove(std::filesystem::path const& file) override { real_.remove(file); }
  void create_folders(std::filesystem::path const& folder) override {
    real_.create_folders(folder);
  }

 private:
  system_io real_;
  int left_;
};

TEST(keys, open_everything_wherever_their_exchange_ended) {
  for (auto writes = 0; writes < 3; ++writes) {
    auto h = household{};
    h.exchange();
    h.who.close();
    auto random = test::seeded_rng{5};
    {
      auto files = dying_io{writes};
      auto const there = identity{h.who.folder(), files, h.who.time, random, test::light_options()};
      EXPECT_THROW(there.keys().exchange(), std::runtime_error) << writes;
      EXPECT_EQ(there.personal().traveller_of(h.passenger)->name, test::wei().name) << writes;
    }
    h.who.open();
    EXPECT_EQ(h.number(), test::wei().document_number) << writes;
    h.exchange();
    EXPECT_EQ(std::ranges::count(bytes_of(h.key()), '\n'), 1) << "the old ones are gone";
    EXPECT_EQ(h.number(), test::wei().document_number) << writes;
  }
}

// A column that is missing in the list would keep its old key for ever.
TEST(keys, are_exchanged_in_every_column_that_is_sealed) {
  auto const place = std::regex{R"re(\{"([a-z_]+\.[a-z_]+)", )re"};
  auto found = 0;
  for (auto const& entry :
       std::filesystem::directory_iterator{CHEPIAO_SOURCE_DIR "/src/identity/accounts"}) {
    if (entry.path().extension() != ".cc" || entry.path().stem() == "key_generations") continue;
    auto const text = bytes_of(entry.path());
    for (auto at = std::sregex_iterator{text.begin(), text.end(), place};
         at != std::sregex_iterator{}; ++at, ++found) {
      EXPECT_TRUE(std::ranges::count(kSealedColumns, (*at)[1].str(), &sealed_column::cell) > 0)
          << (*at)[1] << " of " << entry.path().filename() << " is not in sealed_columns.h";
    }
  }
  EXPECT_GE(found, 5) << "this test reads the right files";
}

TEST(keys, that_are_not_there_or_damaged_are_said) {
  auto h = household{};
  h.exchange();
  h.who.close();
  auto const ring = h.who.folder() / "identity.keyring";
  auto const whole = bytes_of(ring);
  for (auto const& damaged : {std::string{}, whole.substr(0, 40), "X" + whole.substr(1)}) {
    put(ring, damaged);
    EXPECT_THROW(h.who.open(), std::runtime_error);
  }
  std::filesystem::remove(ring);
  EXPECT_THROW(h.who.open(), std::runtime_error);
  put(ring, whole);
  h.who.open();
  EXPECT_EQ(h.number(), test::wei().document_number);
}

}  // namespace
}  // namespace chepiao
