#include "retail/back_office/back_office_db.h"

#include "platform/db/open_database.h"

namespace chepiao {
namespace {

constexpr auto kBackOfficeTables = R"sql(
-- Orders

-- Counter

-- Reports
)sql";

}  // namespace

back_office_db::back_office_db(std::filesystem::path const& data_folder)
    : db_{open_database(
          data_folder / "back_office.db", durability::every_commit, {{1, kBackOfficeTables}})} {}

}  // namespace chepiao
