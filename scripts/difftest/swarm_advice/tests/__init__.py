"""They need no lab. Run them in scripts/, with: python3 -B -m unittest"""
